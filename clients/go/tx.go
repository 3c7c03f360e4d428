package postrider

import (
	"context"
	"database/sql"
)

// Row is the result of a query in database/sql and in pgx.
type Row interface{ Scan(dest ...any) error }

// Tx is the caller's transaction, from [SQL] or [Pgx]. A pool or connection does not
// compile, and a transaction that has ended returns its driver's error.
type Tx struct {
	queryRow func(ctx context.Context, query string, values []any) Row
}

// SQL adapts a transaction of database/sql.
func SQL(tx *sql.Tx) Tx {
	if tx == nil {
		return Tx{}
	}
	return Tx{func(ctx context.Context, query string, values []any) Row {
		return tx.QueryRowContext(ctx, query, values...)
	}}
}

// PgxTx matches pgx.Tx, so that this module need not depend on pgx.
type PgxTx[R Row] interface {
	QueryRow(ctx context.Context, query string, values ...any) R
	Commit(ctx context.Context) error // never called; rules out pools and connections
}

// Pgx adapts a transaction of pgx.
func Pgx[R Row](tx PgxTx[R]) Tx {
	if tx == nil {
		return Tx{}
	}
	return Tx{func(ctx context.Context, query string, values []any) Row {
		return tx.QueryRow(ctx, query, values...)
	}}
}

func (tx Tx) scan(ctx context.Context, query string, values []any, dest ...any) error {
	if tx.queryRow == nil {
		return ErrTransaction
	}
	return tx.queryRow(ctx, query, values).Scan(dest...)
}
