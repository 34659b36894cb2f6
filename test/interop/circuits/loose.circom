pragma circom 2.0.0;

// No constraint uses `loose` or `recipient`. `product` is only in the matrix C.
template Loose() {
  signal input factor, recipient, secret;
  signal output product <== factor * secret;
  signal output loose <-- secret + 1;
}

component main {public [factor, recipient]} = Loose();
