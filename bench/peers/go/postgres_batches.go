package main

import (
	"database/sql"
	"errors"

	"./concurrent"
	"github.com/lib/pq"
)

// A statement is planned once and finds its rows by index, even if the tables were empty then.
const fixedPlans = `plan_cache_mode=force_generic_plan
	enable_hashjoin=off enable_mergejoin=off enable_material=off`

// The address comes from PGHOST and PGPORT.
func connect(connections int, options string) *sql.DB {
	db := must(sql.Open("postgres", "sslmode=disable enable_seqscan=off "+options))
	db.SetMaxOpenConns(connections)
	db.SetMaxIdleConns(connections)
	return db
}

// eachRow reads to the end of the reply. Outside a transaction, that comes after the commit.
func eachRow(statement *sql.Stmt, scan func(*sql.Rows) error, arguments ...any) error {
	rows, err := statement.Query(arguments...)
	if err != nil {
		return err
	}
	defer rows.Close()
	for rows.Next() {
		if err := scan(rows); err != nil {
			return err
		}
	}
	return rows.Err()
}

// A tuple holds the arguments of one call as text. They must be validated, because a value that
// PostgreSQL rejects fails the whole batch.
type tuple []string

// arraysOf turns the tuples into one array for each parameter.
func arraysOf(tuples []tuple) []any {
	arrays := make([]any, len(tuples[0]))
	for parameter := range arrays {
		values := make(pq.StringArray, len(tuples))
		for i, each := range tuples {
			values[i] = each[parameter]
		}
		arrays[parameter] = values
	}
	return arrays
}

// batched runs all waiting calls as one statement with one commit. Each row of the result starts
// with the position of its call, counted from 1. A call without a row gets the zero value.
func batched[A any](text string, fieldsOf func(*A) []any) concurrent.Pipeline[tuple, A] {
	statement := must(connect(1, fixedPlans).Prepare(text))
	var position int
	var answer A
	fields := append([]any{&position}, fieldsOf(&answer)...)
	return concurrent.NewPipeline(func(calls []tuple, answers []A) error {
		for {
			found := make([]A, len(calls))
			err := eachRow(statement, func(rows *sql.Rows) error {
				err := rows.Scan(fields...)
				if err == nil {
					found[position-1] = answer
				}
				return err
			}, arraysOf(calls)...)
			// Two batches can lock the same orders in opposite order. One is then rolled back.
			var failure *pq.Error
			if !errors.As(err, &failure) || failure.Code.Name() != "deadlock_detected" {
				copy(answers, found)
				return err
			}
		}
	})
}

func oneField[A any](value *A) []any { return []any{value} }
