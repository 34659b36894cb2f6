#include "io/curl/request.h"

#include <fstream>

namespace zkp::io::curl {

base::TrustedCas readable_cas() {
  base::TrustedCas cas = base::trusted_cas();
  if (!std::ifstream(cas.file).is_open()) cas.file.clear();
  return cas;
}

}  // namespace zkp::io::curl
