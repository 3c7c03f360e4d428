#pragma once

#include "store/sources/outbox/outbox_database.hpp"

#include <algorithm>

namespace postrider::store {

/// The encoding of a replication connection, which sends text as it is stored.
/// If the server converted it, one character without a UTF-8 equivalent would
/// end the stream at the same row forever.
class server_text {
public:
  server_text(outbox_database& database, std::string encoding)
      : database_{database}, encoding_{std::move(encoding)} {}

  /// The statement that turns conversion off for the results that follow.
  std::string disable_conversion_sql() const {
    return "set client_encoding = " + database_.text_literal(encoding_) + ";";
  }

  /// Throws a data exception if there is no equivalent.
  std::string to_utf8(std::string_view text) const {
    if (encoding_ == "UTF8" || encoding_ == "SQL_ASCII"
        || std::all_of(text.begin(), text.end(),
                       [](char c) { return (c & 0x80) == 0; }))
      return std::string{text};
    return database_
        .select_all("select convert_from(" + database_.binary_literal(text)
                    + ", " + database_.text_literal(encoding_) + ")")
        .at(0)[0];
  }

private:
  outbox_database& database_;
  std::string encoding_;
};

} // namespace postrider::store
