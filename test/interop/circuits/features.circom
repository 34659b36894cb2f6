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
  signal input flags[2], total, parts, mode, many[1500], sum, copy[3];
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
}

component main = Features();
