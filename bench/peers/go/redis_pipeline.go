package main

import (
	"bufio"
	"net"

	"./concurrent"
	"github.com/gomodule/redigo/redis"
)

type redisCommand struct {
	name      string
	arguments []any
}

// batchSocket sends what was written when the first reply is read. The client library alone would
// send pieces of 4 KiB, and Redis would sync after each piece.
type batchSocket struct {
	net.Conn
	out *bufio.Writer
}

func (s batchSocket) Write(data []byte) (int, error) { return s.out.Write(data) }

func (s batchSocket) Read(data []byte) (int, error) {
	if err := s.out.Flush(); err != nil {
		return 0, err
	}
	return s.Conn.Read(data)
}

func dialRedis(path string, scripts []*redis.Script) (redis.Conn, error) {
	socket, err := net.Dial("unix", path)
	if err != nil {
		return nil, err
	}
	connection := redis.NewConn(batchSocket{socket, bufio.NewWriterSize(socket, 64<<10)}, 0, 0)
	for _, script := range scripts {
		if err := script.Load(connection); err != nil {
			connection.Close()
			return nil, err
		}
	}
	return connection, nil
}

// redisPipeline sends all waiting commands at once. A command that fails gets a redis.Error as its
// reply.
func redisPipeline(path string, scripts ...*redis.Script) concurrent.Pipeline[redisCommand, any] {
	pool := redis.Pool{
		MaxIdle: 1, Dial: func() (redis.Conn, error) { return dialRedis(path, scripts) }}
	return concurrent.NewPipeline(func(commands []redisCommand, replies []any) error {
		connection := pool.Get()
		defer connection.Close()
		for _, command := range commands {
			if err := connection.Send(command.name, command.arguments...); err != nil {
				return err
			}
		}
		received, err := redis.Values(connection.Do(""))
		copy(replies, received)
		return err
	})
}
