// For circom 0.5. Each key decides whether something is written, in another way.
template Search() {
  signal input keys[4];
  signal input list[2];
  var isFound = 0;
  for (var i = 0; i < 2; i++) {
    if (keys[0] == list[i]) isFound = 1;
  }
  assert(isFound == 1);
  var length = 0;
  while (length < keys[1]) length++;
  assert(length == 2);
  var hits[2] = [0, 0];
  hits[keys[2]] = 1;
  assert(hits[1] == 1);
  assert(keys[3] == 1);
}

component main = Search();
