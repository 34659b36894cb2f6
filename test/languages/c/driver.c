// Uses libzkp from C, as ../README.md describes. C has no JSON, so c_driver.py translates. Standard
// input has names and values, each of which ends with a zero byte. Each line of the output has the
// name of an event and its texts, in hexadecimal.
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <zkp.h>

#ifdef _WIN32
#include <fcntl.h>
#include <io.h>
#endif

enum { kMaxRequestBytes = 1 << 20, kMaxThreads = 16 };

static char request[kMaxRequestBytes];
static pthread_mutex_t output = PTHREAD_MUTEX_INITIALIZER;
static zkp_key* key;
static zkp_program* program;

static const char* get(const char* name) {
  for (const char* at = request; *at != 0;) {
    const char* const value = at + strlen(at) + 1;
    if (strcmp(at, name) == 0) return value;
    at = value + strlen(value) + 1;
  }
  return NULL;
}

static int is(const char* name, const char* value) {
  return get(name) != NULL && strcmp(get(name), value) == 0;
}

static int count_of(const char* name) { return get(name) == NULL ? 1 : atoi(get(name)); }

typedef struct {
  const char* data;
  size_t size;
} Text;

static Text text(const char* data) { return (Text){data, data == NULL ? 0 : strlen(data)}; }

static Text bytes_of(const zkp_buffer* buffer) {
  return (Text){zkp_buffer_data(buffer), zkp_buffer_size(buffer)};
}

// Returns the content of a file, which the request has in hexadecimal.
static Text content(const char* name) {
  const Text digits = text(get(name));
  if (digits.data == NULL) return digits;
  char* const data = malloc(digits.size / 2 + 1);
  for (size_t i = 0; i < digits.size / 2; ++i) {
    const char pair[] = {digits.data[2 * i], digits.data[2 * i + 1], 0};
    data[i] = (char)strtol(pair, NULL, 16);
  }
  return (Text){data, digits.size / 2};
}

static void report(const char* event, const Text* texts, size_t count) {
  pthread_mutex_lock(&output);
  fputs(event, stdout);
  for (size_t i = 0; i < count; ++i) {
    fputs(" x", stdout);
    for (size_t j = 0; j < texts[i].size; ++j) printf("%02x", (unsigned char)texts[i].data[j]);
  }
  puts("");
  pthread_mutex_unlock(&output);
}

// Reports and frees an error. Returns whether there was one.
static int failed_as(const char* event, zkp_error* error) {
  if (error == NULL) return 0;
  const char code = (char)zkp_error_code(error);
  const Text parts[] = {{&code, 1},
                        text(zkp_error_reason(error)),
                        text(zkp_error_subject(error)),
                        text(zkp_error_message(error))};
  report(event, parts, 4);
  zkp_error_free(error);
  return 1;
}

static int failed(zkp_error* error) { return failed_as("error", error); }

static void on_progress(void* job, zkp_stage stage, double fraction) {
  const char* const name = stage == ZKP_STAGE_WITNESS ? "witness" : "proof";
  char percent[8];
  snprintf(percent, sizeof percent, "%d", (int)(100 * fraction));
  report("progress", (Text[]){text(name), text(percent)}, 2);
  if (is("cancel", name)) zkp_job_cancel(job);
}

static void on_warning(void* context, const char* line, size_t size) {
  (void)context;
  report("warning", &(Text){line, size}, 1);
}

static int load(void) {
  zkp_job* job = NULL;
  if (failed(zkp_job_new(&job))) return 0;
  if (get("timing") != NULL && failed(zkp_job_set_timing(job, get("timing")))) return 0;
  const Text wasm = content("wasm_content"), zkey = content("zkey_content");
  if (wasm.data != NULL
          ? failed(zkp_program_from_memory(wasm.data, wasm.size, job, &program))
          : get("wasm") != NULL && failed(zkp_program_open(get("wasm"), job, &program)))
    return 0;
  if (failed(zkey.data != NULL ? zkp_key_from_memory(zkey.data, zkey.size, job, &key)
                               : zkp_key_open(get("zkey"), job, &key)))
    return 0;
  failed_as("flaw", zkp_key_check_safety(key));
  failed_as("flaw", zkp_key_check_cache(key));
  zkp_job_free(job);
  return 1;
}

static zkp_error* verify(Text proof, Text signals) {
  zkp_verifier* verifier = NULL;
  zkp_error* error = zkp_verifier_open(get("key"), &verifier);
  if (get("allow_unsafe_key") != NULL) zkp_verifier_allow_insecure_setup(verifier);
  if (error == NULL) {
    error = (get("strict") != NULL ? zkp_verify_strict
             : get("lenient") != NULL
                 ? zkp_verify_lenient
                 : zkp_verify)(verifier, proof.data, proof.size, signals.data, signals.size);
  }
  zkp_verifier_free(verifier);
  return error;
}

static zkp_error* act(zkp_job* job, zkp_buffer** first, zkp_buffer** second) {
  const Text inputs = text(get("inputs")), wtns = content("witness_content");
  const Text proof = text(get("proof")), signals = text(get("public_signals"));
  const Text key_json = content("key_content");
  if (is("action", "full_prove"))
    return zkp_full_prove(key, program, inputs.data, inputs.size, job, first, second);
  if (is("action", "prove")) return zkp_prove(key, wtns.data, wtns.size, job, first, second);
  if (is("action", "witness"))
    return zkp_calculate_witness(program, inputs.data, inputs.size, job, first);
  if (is("action", "key")) return zkp_key_export_verification_key(key, first);
  if (is("action", "verify")) return verify(proof, signals);
  if (is("action", "calldata"))
    return zkp_export_calldata(proof.data, proof.size, signals.data, signals.size, first);
  if (is("action", "export")) {
    return zkp_export_for(get("target"), key_json.data, key_json.size, proof.data, proof.size,
                          signals.data, signals.size, first);
  }
  return NULL;
}

static void* repeat(void* unused) {
  zkp_job* job = NULL;
  if (failed(zkp_job_new(&job))) return unused;
  zkp_job_set_warning(job, on_warning, NULL);
  if (get("reduce_inputs") != NULL) zkp_job_set_reduce_inputs(job, 1);
  if (get("repeat") == NULL) zkp_job_set_progress(job, on_progress, job);
  if (is("cancel", "before")) zkp_job_cancel(job);
  for (int i = 0; i < count_of("repeat"); ++i) {
    zkp_buffer *first = NULL, *second = NULL;
    if (failed(act(job, &first, &second))) break;
    const Text timing = text(key == NULL ? "" : zkp_key_timing(key));
    report("result", (Text[]){first ? bytes_of(first) : timing, second ? bytes_of(second) : timing},
           2);
    zkp_buffer_free(first);
    zkp_buffer_free(second);
  }
  zkp_job_free(job);
  return unused;
}

// With musl, a thread has a stack of this size unless it asks for more. So have those of Go there.
enum { kSmallStackBytes = 128 << 10 };

static void run_on_threads(void* (*work)(void*), int count) {
  pthread_t threads[kMaxThreads];
  pthread_attr_t attributes;
  pthread_attr_init(&attributes);
  pthread_attr_setstacksize(&attributes, kSmallStackBytes);
  for (int i = 0; i < count; ++i) {
    if (pthread_create(&threads[i], &attributes, work, NULL) != 0) abort();
  }
  for (int i = 0; i < count; ++i) pthread_join(threads[i], NULL);
}

static void* load_and_act(void* unused) {
  const int needs_circuit =
      !is("action", "verify") && !is("action", "calldata") && !is("action", "export");
  if (!needs_circuit || load()) run_on_threads(repeat, count_of("at_once"));
  zkp_key_free(key);
  zkp_program_free(program);
  return unused;
}

int main(void) {
#ifdef _WIN32
  _setmode(0, _O_BINARY);
#endif
  if (fread(request, 1, sizeof request - 1, stdin) == 0 || !feof(stdin)) return 2;
  run_on_threads(load_and_act, 1);
  return 0;
}
