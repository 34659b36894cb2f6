pragma circom 2.2.0;

bus Point() {
  signal x;
  signal y[2];
}

// The public signals show how the inputs were read.
template Spelled() {
  signal input k;
  signal input length[2][2];
  input Point() stops[2];
  signal output square <== k * k;
}

component main {public [k, length, stops]} = Spelled();
