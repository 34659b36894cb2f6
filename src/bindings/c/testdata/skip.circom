pragma circom 2.0.0;

// How often this loop runs depends on its argument.
function skip_zero(n) {
    while (n == 0) {
        n++;
    }
    return n;
}

// Has the constraints of test/data/product.circom, so its keys fit. It logs, and can be unrolled for y != 0.
template Skip() {
    signal input x;
    signal input y;
    signal output z;
    signal alias;
    signal product;
    alias <== x;
    product <== x * y;
    z <== product * alias + 3;
    log("y is", y);
    assert(skip_zero(y) != 13);
}

component main = Skip();
