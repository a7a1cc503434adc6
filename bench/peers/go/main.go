// The compiled comparison system: the shop's main routes on PostgreSQL or Redis, with the checks of
// Usher's default settings. STORE, PORT and JWT_KEY come from the environment.
package main

import (
	"fmt"
	"log"
	"net/http"
	"os"
	"runtime/debug"
	"time"
)

// must ends the program if a step of its startup fails.
func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}

func openStore(name string) (store, error) {
	switch name {
	case "postgres":
		return openPostgres(), nil
	case "redis":
		return openRedis(os.Getenv("REDIS_SOCKET")), nil
	}
	return nil, fmt.Errorf("STORE must be postgres or redis, not %q", name)
}

func main() {
	if os.Getenv("PORT") == "" || os.Getenv("JWT_KEY") == "" {
		log.Fatal("PORT and JWT_KEY must be set")
	}
	debug.SetGCPercent(800) // The live heap is small.
	data := must(openStore(os.Getenv("STORE")))
	go func() {
		for now := range time.Tick(time.Second) {
			if err := data.expire(now); err != nil {
				log.Print(err)
			}
		}
	}()
	server := http.Server{
		Addr:              "127.0.0.1:" + os.Getenv("PORT"),
		Handler:           newShop(data, os.Getenv("JWT_KEY")),
		ReadHeaderTimeout: 10 * time.Second,
		IdleTimeout:       75 * time.Second,
	}
	log.Fatal(server.ListenAndServe())
}
