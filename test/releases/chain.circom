pragma circom 2.0.0;

// A circuit that is large enough to gain from a prepared key, and whose witness program can be unrolled.
template Chain(length) {
    signal input first;
    signal output last;
    signal link[length];
    link[0] <== first * first;
    for (var i = 1; i < length; i++) link[i] <== link[i - 1] * link[i - 1] + 7;
    last <== link[length - 1] * first;
}

component main = Chain(20);
