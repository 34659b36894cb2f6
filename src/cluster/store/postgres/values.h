#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include <libpq-fe.h>

#include "cluster/store/row.h"

// The parameters and the results of queries, and their encoding for libpq.
namespace zkp::cluster::store::postgres {

// The values for $1, $2, ... of a query, in this order. It owns copies of the values, because
// another thread sends them.
class Params {
 public:
  Params& text(std::string_view text);
  Params& text_or_null(std::string_view text);  // An empty text becomes NULL.
  Params& bytes(base::ByteView bytes);
  Params& id(const task::TaskId& id);
  Params& number(std::int64_t number);
  Params& count(std::uint64_t number);  // Numbers above 2^63 - 1 become 2^63 - 1.
  Params& time(base::Time time);
  Params& time(std::optional<base::Time> time) { return time ? this->time(*time) : null(); }
  Params& flag(bool flag);
  Params& null();
  // texts(), ids(), counts() and reals() each add one array.
  Params& texts(const std::vector<std::string>& texts);
  Params& ids(const std::vector<task::TaskId>& ids);
  Params& counts(const std::vector<std::uint64_t>& numbers);
  Params& reals(const std::vector<double>& numbers);
  // Adds one array for each column of the rows. The values of Type are PostgreSQL's oids.
  // REQUIRES: each row has values of these types.
  enum class Type : std::uint16_t {
    boolean = 16,
    bytea = 17,
    bigint = 20,
    text = 25,
    timestamptz = 1184
  };
  Params& columns(const std::vector<Params>& rows, const std::vector<Type>& types);

  [[nodiscard]] std::size_t size_bytes() const { return size_bytes_; }

 private:
  friend class PgConnection;
  struct Value {
    std::string bytes;
    bool is_null, binary;
  };
  Params& add(std::string bytes, bool binary);

  std::vector<Value> values_;
  std::size_t size_bytes_ = 0;
};

// The result of a statement, in the binary format. Rows and columns are counted from 0.
class Rows {
 public:
  struct Clear {
    void operator()(PGresult* result) const { PQclear(result); }
  };
  using Handle = std::unique_ptr<PGresult, Clear>;
  explicit Rows(Handle result) : result_(std::move(result)) {}

  [[nodiscard]] int count() const { return PQntuples(result_.get()); }
  [[nodiscard]] bool empty() const { return count() == 0; }

  // REQUIRES: the column has the matching type: text for text(), bytea for bytes(), bigint or
  // integer for number(), and so on. NULL is returned as an empty text, or as 0.
  [[nodiscard]] bool is_null(int row, int column) const;
  [[nodiscard]] std::string text(int row, int column) const;
  [[nodiscard]] base::Bytes bytes(int row, int column) const;
  [[nodiscard]] std::int64_t number(int row, int column) const;
  [[nodiscard]] std::uint64_t unsigned_number(int row, int column) const;
  [[nodiscard]] double real(int row, int column) const;
  [[nodiscard]] bool flag(int row, int column) const;
  [[nodiscard]] base::Time time(int row, int column) const;

  // One row, for the functions of ../row.h. It must not outlive the result.
  class View final : public Row {
   public:
    View(const Rows& rows, int row) : rows_(rows), row_(row) {}

   private:
    [[nodiscard]] bool is_null(int column) const override { return rows_.is_null(row_, column); }
    [[nodiscard]] std::string text(int column) const override { return rows_.text(row_, column); }
    [[nodiscard]] base::Bytes bytes(int column) const override { return rows_.bytes(row_, column); }
    [[nodiscard]] std::int64_t number(int column) const override {
      return rows_.number(row_, column);
    }
    [[nodiscard]] double real(int column) const override { return rows_.real(row_, column); }
    [[nodiscard]] base::Time time(int column) const override { return rows_.time(row_, column); }

    const Rows& rows_;
    const int row_;
  };
  View operator[](int row) const { return {*this, row}; }

  // Converts each row with `read`, which returns a T or a Result<T>.
  template <class T, class Read>
  [[nodiscard]] base::Result<std::vector<T>> all(Read read) const {
    std::vector<T> items;
    for (int row = 0; row < count(); ++row) {
      ZKP_TRY(T item, base::Result<T>(read((*this)[row])));
      items.push_back(std::move(item));
    }
    return items;
  }

 private:
  [[nodiscard]] base::ByteView view(int row, int column) const;

  Handle result_;
};

}  // namespace zkp::cluster::store::postgres
