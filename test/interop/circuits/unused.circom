pragma circom 2.1.0;

// circom leaves `ignored` out of the witness.
template Unused() {
    signal input ignored;
    signal input x;
    signal output y;
    signal square <== x * x;
    y <== square * x;
}

component main = Unused();
