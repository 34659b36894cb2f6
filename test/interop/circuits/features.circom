pragma circom 2.2.0;

bus Pair() {
  signal x, y;
}

function share(total, parts) {
  assert(total < 1000);
  return total \ parts;
}

template parallel Bit() {
  signal input in;
  signal output {binary} out;
  in * (in - 1) === 0;
  out <== in;
}

template Diagonal() {
  input Pair() pair;
  output Pair() doubled;
  pair.x === pair.y;
  doubled.x <== 2 * pair.x;
  doubled.y <== 2 * pair.y;
}

template Features() {
  input Pair() pairs[2];
  signal input flags[2], total, parts, mode, many[1500], sum, copy[3], keys[8], list[3], amount, code, wanted, flag;
  component diagonals[2];
  for (var i = 0; i < 2; i++) {
    diagonals[i] = Diagonal();
    diagonals[i].pair <== pairs[i];
    _ <== Bit()(flags[i]);
  }
  signal each <-- share(total, parts);
  signal picked <-- mode == 0 ? 1 : 2;
  picked === 1;
  var all = 0;
  for (var i = 0; i < 1500; i++) all += many[i];
  all === sum;
  copy === [total, parts, sum];
  component search = Search();
  search.keys <== keys;
  search.list <== list;
  assert(amount < 1000);
  assert(code == wanted);
  flag * (flag - 1) === 0;
  amount * flag === 0;
  code * code === 49;
}

function both(x) {
  return [x, x];
}

function mark(position) {
  var marks[3];
  marks[position] = 1;
  return marks;
}

// Each key decides whether something is written, in another way.
template Search() {
  signal input keys[8], list[3];
  var isFound = 0;
  for (var i = 0; i < 3; i++) {
    if (keys[0] == list[i]) isFound = 1;
  }
  signal found <-- isFound;
  found === 1;

  var isSmall = 1, isLarge = 0;
  if (keys[1] < 10) isSmall = 1; else isLarge = 1;
  assert(isLarge == 1);

  var length = 0;
  for (var rest = keys[2]; rest > 0; rest \= 2) length++;
  assert(length > 0);

  var twice[2], copied[2], last = list[2];
  if (keys[3] == 1) twice = both(1);
  else copied = twice;
  assert(twice[1] == 1);
  assert(last != 50);

  signal hint;
  if (keys[4] == 1) hint <-- 1;
  hint === 1;

  var marks[3] = mark(keys[5]);
  assert(marks[1] == 1);

  var hits[3];
  for (var i = 0; i < 3; i++) {
    if (keys[6] == list[i]) hits[i] = 1;
    assert(list[i] < 100);
  }
  assert(hits[0] == 1);
  component count = Count();
  count.key <== keys[7];
}

template Count() {
  signal input key;
  var counts[3];
  counts[key] += 1;
  assert(counts[1] == 1);
}

component main = Features();
