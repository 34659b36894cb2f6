pragma circom 2.0.0;

// A batch whose unused slots hold 0. They compute the same values in each witness.
template Padded(slots, rounds) {
  signal input items[slots];
  signal output sum;
  signal state[slots][rounds + 1];
  assert(items[0] != 13);
  var total = 0;
  for (var i = 0; i < slots; i++) {
    state[i][0] <== items[i];
    for (var j = 0; j < rounds; j++) state[i][j + 1] <== state[i][j] * state[i][j] + 3 ** 100 + j;
    total += state[i][rounds];
  }
  sum <== total;
}

component main = Padded(16, 15);
