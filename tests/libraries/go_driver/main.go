// The Go library's driver for the conformance suite. See ../README.md.
package main

import (
	"context"
	"database/sql"
	"encoding/base64"
	"encoding/json"
	"net/http"
	"os"
	"strings"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"
	_ "github.com/jackc/pgx/v5/stdlib"
	"github.com/jmoiron/sqlx"
	_ "github.com/lib/pq"
	"gorm.io/driver/postgres"
	"gorm.io/gorm"

	"postrider"
	"postrider/postridertest"
)

var ctx = context.Background()

// request is also a step.
type request struct {
	Op, Adapter, URL, Token, Name, ID, Secret, Type string

	Steps   []request
	Commit  bool
	Options map[string]float64
	Tenant  any
	Event   object
	Events  []object
	Secrets []string
	Headers map[string]string
	Body    []byte

	Key, Payload any
	Timestamp    int64
}

func runSteps(
	tx postrider.Tx, db postridertest.DB, exec func(string), steps []request,
) []any {
	results := make([]any, len(steps))
	for i, step := range steps {
		switch step.Op {
		case "publish":
			results[i] = outcome(postrider.Publish(ctx, tx, eventOf(step.Event)))
		case "ensure_tenant":
			results[i] = outcome(postrider.EnsureTenant(ctx, tx, textOf(step.Tenant), step.Name))
		case "claim":
			results[i] = outcome(postrider.Claim(ctx, tx, step.ID))
		case "savepoint":
			exec("savepoint step")
			results[i] = runSteps(tx, db, exec, step.Steps)
			if !step.Commit {
				exec("rollback to step")
			}
			exec("release step")
		default:
			results[i] = outcome(testingStep(db, step))
		}
	}
	return results
}

func inSQL(driver string, r request) []any {
	db := must(sql.Open(driver, "sslmode=disable"))
	defer db.Close()
	tx := must(db.Begin())
	defer tx.Rollback()
	results := runSteps(postrider.SQL(tx), postridertest.SQL(tx),
		func(query string) { must(tx.Exec(query)) }, r.Steps)
	if r.Commit {
		return orError(results, tx.Commit())
	}
	return results
}

func inPgx(mode string, r request) []any {
	pool := must(pgxpool.New(ctx, "default_query_exec_mode="+mode))
	defer pool.Close()
	tx := must(pool.Begin(ctx))
	defer tx.Rollback(ctx)
	results := runSteps(postrider.Pgx(tx), postridertest.Pgx(tx),
		func(query string) { must(tx.Exec(ctx, query)) }, r.Steps)
	if r.Commit {
		return orError(results, tx.Commit(ctx))
	}
	return results
}

// inWrapper runs the steps in a transaction of sqlx or GORM, or on its pool.
func inWrapper(r request) []any {
	pool := must(sqlx.Open("pgx", ""))
	defer pool.Close()
	var db postridertest.SQLDB = pool
	if strings.HasPrefix(r.Adapter, "gorm") {
		orm := must(gorm.Open(postgres.New(postgres.Config{Conn: pool.DB}),
			&gorm.Config{PrepareStmt: r.Adapter == "gorm prepared"}))
		if r.Op == "transaction" {
			orm = orm.Begin()
		}
		db = orm.Statement.ConnPool
	} else if r.Op == "transaction" {
		db = pool.MustBegin()
	}
	results := runSteps(postrider.Wrapped(db), postridertest.SQL(db),
		func(query string) { must(db.ExecContext(ctx, query)) }, r.Steps)
	if r.Op == "outside" {
		return results
	}
	if r.Commit {
		return orError(results, db.(gorm.TxCommitter).Commit())
	}
	return orError(results, db.(gorm.TxCommitter).Rollback())
}

func outside(r request) []any {
	var none postridertest.DB
	switch r.Adapter {
	case "nil sql":
		return runSteps(postrider.SQL(nil), none, nil, r.Steps)
	case "nil pgx":
		return runSteps(postrider.Pgx(pgx.Tx(nil)), none, nil, r.Steps)
	case "nil sqlx":
		return runSteps(postrider.Wrapped((*sqlx.Tx)(nil)), none, nil, r.Steps)
	case "pgx pool":
		pool := must(pgxpool.New(ctx, ""))
		defer pool.Close()
		return runSteps(postrider.Pgx((*pgxpool.Tx)(nil)),
			postridertest.Pgx(pool), nil, r.Steps)
	}
	return inWrapper(r)
}

// orError appends the error of a failed commit, so that the steps' own errors still show.
func orError(results []any, err error) []any {
	if err != nil {
		return append(results, outcome(nil, err))
	}
	return results
}

func publish(r request) (any, error) {
	client, err := postrider.NewClient(r.URL, r.Token, postrider.Options{
		Attempts: int(r.Options["attempts"]),
		Timeout:  time.Duration(r.Options["timeout"] * float64(time.Second)),
		MaxWait:  time.Duration(r.Options["max_wait"] * float64(time.Second)),
	})
	if err != nil {
		return nil, err
	}
	if r.Op == "publish" {
		return client.Publish(ctx, eventOf(r.Event))
	}
	var events []postrider.Event
	for _, fields := range r.Events {
		events = append(events, eventOf(fields))
	}
	items, err := client.PublishBatch(ctx, events)
	results := []any{}
	for _, item := range items {
		results = append(results, outcome(item.Published, item.Err))
	}
	return results, err
}

func verify(r request) (any, error) {
	headers := http.Header{}
	for name, value := range r.Headers {
		headers.Set(name, value)
	}
	deliveries, err := postrider.Verify(r.Secrets, headers, r.Body)
	typed, typedErr := postrider.VerifyTyped(r.Secrets, headers, r.Body)
	if len(typed) != len(deliveries) || (err == nil) != (typedErr == nil) {
		panic("Verify and VerifyTyped disagree")
	}
	results, encode := []object{}, base64.StdEncoding.EncodeToString
	for i, item := range deliveries {
		results = append(results, object{
			"id": item.ID, "type": orNull(typed[i].Type),
			"body": encode(item.Body), "payload": encode(item.Payload)})
	}
	return results, err
}

func respond(r request) any {
	switch r.Op {
	case "transaction":
		if driver, ok := strings.CutPrefix(r.Adapter, "sql "); ok {
			return inSQL(driver, r)
		}
		if mode, ok := strings.CutPrefix(r.Adapter, "pgx "); ok {
			return inPgx(mode, r)
		}
		return inWrapper(r)
	case "outside":
		return outside(r)
	case "sign":
		return outcome(sign(r))
	case "publish", "publish_batch":
		return outcome(publish(r))
	case "verify":
		return outcome(verify(r))
	case "received_table":
		return postrider.ReceivedTable
	}
	panic("unknown op " + r.Op)
}

func main() {
	for input := json.NewDecoder(os.Stdin); input.More(); {
		var r request
		check(input.Decode(&r))
		check(json.NewEncoder(os.Stdout).Encode(respond(r)))
	}
}
