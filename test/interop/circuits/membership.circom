pragma circom 2.1.0;
include "circomlib/circuits/mimc.circom";
include "circomlib/circuits/switcher.circom";

template MerkleStep() {
  signal input node, sibling, isRight;
  signal output parent;
  isRight * (1 - isRight) === 0;
  component order = Switcher();
  order.sel <== isRight;
  order.L <== node;
  order.R <== sibling;
  component hash = MiMC7(8);
  hash.x_in <== order.outL;
  hash.k <== order.outR;
  parent <== hash.out;
}

// The hash of a secret is in a Merkle tree, and the nullifier is that of the secret and the scope.
template Membership(depth) {
  signal input root, scope, nullifier, secret, siblings[depth], path[depth];
  component leaf = MiMC7(8);
  leaf.x_in <== secret;
  leaf.k <== 0;
  component step[depth];
  for (var i = 0; i < depth; i++) {
    step[i] = MerkleStep();
    step[i].node <== i == 0 ? leaf.out : step[i - 1].parent;
    step[i].sibling <== siblings[i];
    step[i].isRight <== path[i];
  }
  root === step[depth - 1].parent;
  component tag = MiMC7(8);
  tag.x_in <== secret;
  tag.k <== scope;
  tag.out === nullifier;
}

component main {public [root, scope, nullifier]} = Membership(4);
