pragma circom 2.0.0;

// A circuit that is large enough to gain from a prepared key, and whose witness program can be unrolled.
// Chains that begin with 0 are padding. They repeat the same long values, so the key also gains from a reference.
template Chains(count, length) {
    signal input first[count];
    signal output last;
    signal link[count][length];
    var sum = 0;
    for (var c = 0; c < count; c++) {
        var value = first[c];
        for (var i = 0; i < length; i++) {
            link[c][i] <== value * value + 7 / 3;
            value = link[c][i];
        }
        sum += value;
    }
    last <== sum * first[0];
}

component main = Chains(6, 3);
