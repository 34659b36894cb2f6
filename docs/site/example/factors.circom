pragma circom 2.0.0;

// The circuit of the documentation's page that proves. Its key is for development. The other files are made with:
//
//   circom2 factors.circom --r1cs --wasm && mv factors_js/factors.wasm .
//   zkp groth16 setup factors.r1cs factors.zkey
//   zkp zkey export verificationkey factors.zkey factors.json

// At least 2, and so small that the product of two such numbers is the same in the field as in the integers.
template Factor() {
    signal input in;
    signal bits[64];
    var sum = 2;
    for (var i = 0; i < 64; i++) {
        bits[i] <-- ((in - 2) >> i) & 1;
        bits[i] * (bits[i] - 1) === 0;
        sum += bits[i] * 2 ** i;
    }
    sum === in;
}

// The prover knows two factors of the public product.
template Factors() {
    signal input factors[2];
    signal output product;
    component checks[2];
    for (var i = 0; i < 2; i++) {
        checks[i] = Factor();
        checks[i].in <== factors[i];
    }
    product <== factors[0] * factors[1];
}

component main = Factors();
