pragma circom 2.0.0;

// The product of two factors, of which the first must not be 1.
template Factors() {
    signal input factors[2];
    signal input offset;
    signal output product;

    signal inverse;
    inverse <-- factors[0] == 1 ? 0 : 1 / (factors[0] - 1);
    inverse * (factors[0] - 1) === 1;
    product <== factors[0] * factors[1] + offset;
}

component main = Factors();
