#include "cluster/store/sqlite/database.h"

#include <fmt/format.h>

namespace zkp::cluster::store::sqlite {

base::Status fence(DbConnection& connection, Term term) {
  ZKP_TRY(const Term last, last_term(connection));
  if (term >= last) return {};
  return base::Error{
      base::ErrorCode::failed_precondition,
      fmt::format("term {} has ended: term {} has taken over", term.value, last.value)};
}

base::Result<Term> last_term(DbConnection& connection) {
  Query query(connection, "SELECT term FROM leadership");
  ZKP_TRY(const bool found, query.next());
  if (found) return Term{query.unsigned_number(0)};
  return base::Error{base::ErrorCode::data_loss, "database: leadership has no row"};
}

}  // namespace zkp::cluster::store::sqlite
