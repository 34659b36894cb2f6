#pragma once

#include <string_view>

// Holds what the help of all programs adds to the declarations of their commands.
namespace zkp::cli {

// A command's help shows the first lines that begin with its name, so groups need none of their own.
inline constexpr std::string_view kExamples = R"(
zkp init vote
zkp build --locked
zkp test vote --match overdraft
zkp prove vote input.json
zkp groth16 setup vote.r1cs pot14_final.ptau vote_0000.zkey
zkp groth16 prove vote.zkey witness.wtns proof.json public.json
zkp groth16 fullprove input.json vote.wasm vote.zkey proof.json public.json
zkp groth16 verify verification_key.json public.json proof.json
zkp plonk setup vote.r1cs pot14_final.ptau vote.zkey
zkp plonk prove vote.zkey witness.wtns proof.json public.json
zkp plonk fullprove input.json vote.wasm vote.zkey proof.json public.json
zkp plonk verify verification_key.json public.json proof.json
zkp fflonk setup vote.r1cs pot14_final.ptau vote.zkey
zkp fflonk prove vote.zkey witness.wtns proof.json public.json
zkp fflonk fullprove input.json vote.wasm vote.zkey proof.json public.json
zkp fflonk verify verification_key.json public.json proof.json
zkp zkey contribute vote_0000.zkey vote_0001.zkey --name Alice
zkp zkey beacon vote_0001.zkey vote.zkey "$BLOCK_HASH" 10 --name "Final beacon"
zkp zkey verify vote.r1cs pot14_final.ptau vote.zkey
zkp zkey export verificationkey vote.zkey verification_key.json
zkp zkey export solidityverifier vote.zkey verifier.sol
zkp zkey export soliditycalldata public.json proof.json
zkp zkey export json vote.zkey vote.zkey.json
zkp zkey export bellman vote_0000.zkey challenge
zkp zkey bellman contribute bn128 challenge response
zkp zkey import bellman vote_0000.zkey response vote_0001.zkey --name Bob
zkp zkey import arkworks vote.key vote.zkey --r1cs vote.r1cs
zkp zkey verify init vote_0000.zkey pot14_final.ptau vote.zkey
zkp zkey prepare vote.zkey --r1cs vote.r1cs --wasm vote.wasm
zkp wtns calculate vote.wasm input.json witness.wtns
zkp wtns debug vote.wasm input.json --r1cs vote.r1cs --dry-run
zkp wtns check vote.r1cs witness.wtns
zkp wtns get witness.wtns 'tree.*' --sym vote.sym
zkp wtns set witness.wtns nullifier=1 --sym vote.sym --output forged.wtns
zkp wtns export json witness.wtns witness.json
zkp powersoftau new bn128 14 pot14_0000.ptau
zkp powersoftau contribute pot14_0000.ptau pot14_0001.ptau --name Alice
zkp powersoftau beacon pot14_0001.ptau pot14_beacon.ptau "$BLOCK_HASH" 10
zkp powersoftau prepare phase2 pot14_beacon.ptau pot14_final.ptau
zkp powersoftau verify pot14_final.ptau
zkp powersoftau export challenge pot14_0001.ptau challenge
zkp powersoftau challenge contribute bn128 challenge response
zkp powersoftau import response pot14_0001.ptau response pot14_0002.ptau --name Bob
zkp powersoftau export json pot14_final.ptau pot14.json
zkp powersoftau truncate pot14_final.ptau --prefix small_
zkp powersoftau convert pot14_old.ptau pot14_new.ptau
zkp r1cs check vote.r1cs --inputs input.json --output evidence
zkp r1cs info vote.r1cs --by-component
zkp r1cs print vote.r1cs vote.sym
zkp r1cs export json vote.r1cs vote.r1cs.json
zkp file info vote.zkey
zkp audit vote.zkey vote.r1cs pot14_final.ptau verifier.sol
zkp export --for web vote.zkey vote.wasm --output public
zkp export --for solana verification_key.json public.json proof.json
zkp ceremony init vote --ptau powers.ptau vote.r1cs tally.r1cs
zkp ceremony announce vote --ends 3h
zkp ceremony serve vote --public-url https://ceremony.example.org
zkp ceremony invite vote --count 50
zkp ceremony status vote
zkp ceremony backup vote /mnt/other-disk/vote
zkp ceremony contribute "$LINK" --name Alice
zkp ceremony finish vote --beacon "$VALUE"
zkp ceremony verify https://ceremony.example.org --receipt receipt.json --r1cs vote.r1cs
zkp ceremony init powers --power 14 --curve bls12381
zkp dev --listen 127.0.0.1:8080 --data-dir network
zkp proof submit vote --inputs input.json --output proof
zkp proof submit vote --inputs input.json --calldata
zkp proof submit test --public 1 --wait --json | jq .result.proof
zkp proof list --status failed --circuit vote
zkp proof status "$TASK_ID"
zkp proof wait "$TASK_ID" --output proof
zkp proof calldata "$TASK_ID"
zkp proof cancel "$TASK_ID"
zkp proof results --follow --label shop=7 --cursor-file shop.cursor --output proofs
zkp proof batch tasks.json --label shop=7 --wait
zkp circuit add vote --wasm vote.wasm --zkey vote.zkey --inputs example.json
zkp circuit list --url https://proofs.example
zkp circuit show vote
zkp circuit use vote@2
zkp circuit delete vote@1
zkp circuit revoke vote@1
zkp usage --from 2027-01-01 --to 2027-01-31 --by day
zkp webhooks add https://shop.example/hooks --event task.completed
zkp webhooks list
zkp webhooks remove "$WEBHOOK_ID"
zkp webhooks rotate "$WEBHOOK_ID"
zkp webhooks resume "$WEBHOOK_ID"
zkp top --period 1h
zkp doctor --url https://proofs.example
zkp receipt verify receipt.jws --ca ca.crt --proof proof.json --public public.json
zkp operator --certificates certs --name alice --url https://alice.example
zkp operator check operators.json vote --zkey vote.zkey
zkp cluster status --coordinators 10.0.0.1:9090 --certificates certs/operator
zkp cluster add coordinator-4=10.0.0.4:7000/10.0.0.4:9090/10.0.0.4:8090
zkp cluster remove coordinator-3
zkp cluster transfer coordinator-2
zkp cluster replace-key merkle_tree/3,2 --database postgresql:///zkp
zkp worker list --coordinators 10.0.0.1:9090 --certificates certs/operator
zkp worker drain worker-2
zkp worker release worker-2
zkp worker forget-key merkle_tree/3,2 --data-dir /var/lib/zkp/worker
zkp keys create --project shop --role submit --label "web server"
zkp keys list --database postgresql:///zkp
zkp keys revoke "$KEY_ID"
zkp keys log --limit 20
zkp projects list
zkp projects set shop --weight 3 --max-slots 8
zkp storage move --to s3 --database postgresql:///zkp --s3-url https://s3.example/zkp
zkp storage check --quick --database postgresql:///zkp --s3-url https://s3.example/zkp
zkp storage repair vote.zkey --database postgresql:///zkp --s3-url https://s3.example/zkp
zkp storage adopt --database postgresql:///zkp --s3-url https://s3.example/zkp
zkp certs init certs --workers 4
zkp certs issue certs worker worker-5
zkp certs renew certs --days 90
zkp certs show certs
zkp bench groth16 vote.zkey witness.wtns
zkp bench witness vote.wasm input.json
zkp bench timing vote.zkey vote.wasm yes.json no.json
zkp bench msm --log 18 --group g2
zkp bench ntt --log 20 --threads 4
zkp bench field --curve bls12381
zkp completion fish > ~/.config/fish/completions/zkp.fish
zkp help groth16 prove
zkp-api-gateway --coordinators 10.0.0.1:9090 --certificates certs/gateway-1 --config gateway.conf
zkp-coordinator --id coordinator-1 --certificates certs/coordinator-1 --config coordinator.conf
zkp-worker --id worker-1 --coordinators 10.0.0.1:9090 --certificates certs/worker-1
)";

struct HelpText {
  std::string_view key, text;
};

// Each word stands for the values of the options whose names, or the last words of them, follow it.
// Other numbers are N, and other texts get the last word of their option's name.
inline constexpr HelpText kNumberWords[] = {
    {"SECONDS", "s timeout deadline"}, {"MS", "ms"}, {"MIB", "mib mb"}, {"KIB", "kib"}};
inline constexpr HelpText kTextWords[] = {
    {"FILE", "ca cache certificate challenge config credentials in input inputs inputs-key"},
    {"FILE", "operators out output private proof ptau public r1cs receipt reference response"},
    {"FILE", "share sym tls-key wasm witness zkey"},
    {"FOLDER", "certificates dir"},
    {"URL", "database destinations origin receiver"},
    {"HOST:PORT", "coordinators listen"},
    {"ID=ADDRESS", "cluster peers"},
    {"NAME", "project save worker"},
    {"NAME=MIB", "pools"},
    {"WORD", "by from to"},
    {"WORDS", "entropy"}};

}  // namespace zkp::cli
