pragma circom 2.1.0;
include "circomlib/circuits/babyjub.circom";
include "circomlib/circuits/bitify.circom";
include "circomlib/circuits/comparators.circom";
include "circomlib/circuits/multiplexer.circom";

// Pays an amount of 16 bits from one of four accounts to a point of the curve.
template Payment() {
  signal input amount, account, balances[4], payee[2], fee, checksFee;
  signal output bits[16];
  component range = Num2Bits(16);
  range.in <== amount;
  bits <== range.out;
  component chosen = Multiplexer(1, 4);
  for (var i = 0; i < 4; i++) chosen.inp[i][0] <== balances[i];
  chosen.sel <== account;
  component isCovered = LessEqThan(16);
  isCovered.in <== [amount, chosen.out[0]];
  isCovered.out === 1;
  component key = BabyCheck();
  key.x <== payee[0];
  key.y <== payee[1];
  component feeCheck = ForceEqualIfEnabled();
  feeCheck.in <== [100 * fee, amount];
  feeCheck.enabled <== checksFee;
}

component main = Payment();
