package main

import (
	"errors"
	"strings"
	"time"

	"./concurrent"
	"github.com/gomodule/redigo/redis"
)

// Each command is one script, which Redis runs atomically. Keys: t:ID and o:ID are hashes; for_sale
// and w:WORD hold ticket ids, oldest first; live counts each buyer's unpaid orders.
var (
	createScript = redis.NewScript(0, `
		local id, seq = ARGV[1], redis.call('INCR', 'seq')
		redis.call('HSET', 't:' .. id, 'title', ARGV[2], 'cents', ARGV[3], 'user', ARGV[4],
			'words', ARGV[5], 'version', 0, 'seq', seq)
		redis.call('ZADD', 'for_sale', seq, id)
		for word in ARGV[5]:gmatch('%S+') do redis.call('ZADD', 'w:' .. word, seq, id) end`)
	// Walks the set of the rarest word.
	listScript = redis.NewScript(0, `
		local limit, after, set, size, found = tonumber(ARGV[1]), ARGV[2], 'for_sale', math.huge, {}
		for i = 3, #ARGV do
			local count = redis.call('ZCARD', 'w:' .. ARGV[i])
			if count < size then set, size = 'w:' .. ARGV[i], count end
		end
		while true do
			local ids = redis.call('ZRANGEBYSCORE', set, '(' .. after, '+inf', 'LIMIT', '0', ARGV[1])
			for _, id in ipairs(ids) do
				local t = redis.call('HMGET', 't:' .. id,
					'title', 'cents', 'user', 'version', 'order', 'seq')
				local matches = not t[5]
				for i = 3, #ARGV do
					local other = 'w:' .. ARGV[i]
					matches = matches and (other == set or redis.call('ZSCORE', other, id))
				end
				if matches then t[7], found[#found + 1] = id, t end
				if #found == limit then return found end
				after = t[6]
			end
			if #ids < limit then return found end
		end`)
	reserveScript = redis.NewScript(0, `
		local id, order, user, deadline, live_max = unpack(ARGV)
		local t = redis.call('HMGET', 't:' .. id, 'title', 'cents', 'order')
		if not t[1] then return 'not_found' end
		if t[3] then return 'reserved' end
		local live = tonumber(redis.call('HGET', 'live', user) or 0)
		if live >= tonumber(live_max) then return 'limit' end
		redis.call('HINCRBY', 'live', user, 1)
		redis.call('HSET', 't:' .. id, 'order', order)
		redis.call('HSET', 'o:' .. order, 'user', user, 'status', 'created', 'expires', deadline,
			'ticket', id, 'cents', t[2], 'version', 0)
		redis.call('RPUSH', 'orders:' .. user, order)
		redis.call('ZREM', 'for_sale', id)
		redis.call('ZADD', 'deadlines', deadline, order)
		return {t[1], t[2], redis.call('HINCRBY', 't:' .. id, 'version', 1)}`)
	startScript = redis.NewScript(0, `
		local o = redis.call('HMGET', 'o:' .. ARGV[1], 'user', 'status', 'expires')
		if o[1] ~= ARGV[2] or o[2] ~= 'created' or tonumber(o[3]) <= tonumber(ARGV[3]) then
			return 'not_open'
		end
		redis.call('HSET', 'o:' .. ARGV[1], 'status', 'awaiting:payment', 'version', 1)
		redis.call('ZREM', 'deadlines', ARGV[1])`)
	completeScript = redis.NewScript(0, `
		local o = redis.call('HMGET', 'o:' .. ARGV[1], 'user', 'status', 'ticket')
		if o[2] ~= 'awaiting:payment' then return 'not_open' end
		redis.call('HSET', 'o:' .. ARGV[1], 'status', 'complete', 'version', 2,
			'payment', ARGV[2], 'charge', ARGV[3])
		redis.call('HINCRBY', 'live', o[1], -1)
		for word in redis.call('HGET', 't:' .. o[3], 'words'):gmatch('%S+') do
			redis.call('ZREM', 'w:' .. word, o[3])
		end`)
	expireScript = redis.NewScript(0, `
		for _, id in ipairs(redis.call('ZRANGEBYSCORE', 'deadlines', 0, ARGV[1])) do
			local o = redis.call('HMGET', 'o:' .. id, 'user', 'ticket')
			redis.call('HSET', 'o:' .. id, 'status', 'cancelled', 'version', 1)
			redis.call('HINCRBY', 'live', o[1], -1)
			redis.call('HDEL', 't:' .. o[2], 'order')
			redis.call('HINCRBY', 't:' .. o[2], 'version', 1)
			redis.call('ZADD', 'for_sale', redis.call('HGET', 't:' .. o[2], 'seq'), o[2])
			redis.call('ZREM', 'deadlines', id)
		end`)
)

type redisStore struct {
	pipeline concurrent.Pipeline[redisCommand, any]
}

func openRedis(socket string) store {
	return redisStore{redisPipeline(socket,
		createScript, listScript, reserveScript, startScript, completeScript, expireScript)}
}

func (s redisStore) do(command string, arguments ...any) (any, error) {
	reply, err := s.pipeline.Ask(redisCommand{command, arguments})
	if failure, hasFailed := reply.(redis.Error); hasFailed {
		return nil, failure
	}
	return reply, err
}

// A script that returns a string has refused the command.
func (s redisStore) run(script *redis.Script, arguments ...any) (any, error) {
	reply, err := s.do("EVALSHA", append([]any{script.Hash(), 0}, arguments...)...)
	if name, refused := reply.([]byte); refused {
		return nil, refusals[string(name)]
	}
	return reply, err
}

func (s redisStore) sessionVersion(user string) (int, error) {
	version, err := redis.Int(s.do("HGET", "session_versions", user))
	if errors.Is(err, redis.ErrNil) {
		return 0, nil
	}
	return version, err
}

func scanTicket(row []any) (t ticket, err error) {
	_, err = redis.Scan(row, &t.Title, &t.Price, &t.UserID, &t.Version, &t.OrderID,
		&t.sequence, &t.ID)
	t.Price /= 100
	return t, err
}

func (s redisStore) ticket(id string) (ticket, error) {
	row, err := redis.Values(
		s.do("HMGET", "t:"+id, "title", "cents", "user", "version", "order", "seq"))
	if err != nil {
		return ticket{}, err
	}
	if row[0] == nil {
		return ticket{}, refusals["not_found"]
	}
	return scanTicket(append(row, id))
}

func (s redisStore) forSale(words []string, after int64, limit int) ([]ticket, error) {
	rows, err := redis.Values(s.run(listScript, redis.Args{limit, after}.AddFlat(words)...))
	found := make([]ticket, len(rows))
	for i := 0; i < len(rows) && err == nil; i++ {
		found[i], err = scanTicket(rows[i].([]any))
	}
	return found, err
}

func (s redisStore) create(t ticket, cents int64) error {
	words := strings.Join(wordsOf(t.Title), " ")
	_, err := s.run(createScript, t.ID, t.Title, cents, t.UserID, words)
	return err
}

func (s redisStore) reserve(o *ticketOrder) error {
	row, err := redis.Values(s.run(reserveScript, o.Ticket.ID, o.ID, o.UserID,
		o.ExpiresAt.UnixMilli(), liveOrdersMax))
	if err != nil {
		return err
	}
	_, err = redis.Scan(row, &o.Ticket.Title, &o.Ticket.Price, &o.Ticket.Version)
	o.Ticket.Price /= 100
	return err
}

func (s redisStore) startPayment(order, user string) error {
	_, err := s.run(startScript, order, user, time.Now().UnixMilli())
	return err
}

func (s redisStore) completePayment(order, payment, charge string) error {
	_, err := s.run(completeScript, order, payment, charge)
	return err
}

func (s redisStore) expire(now time.Time) error {
	_, err := s.run(expireScript, now.UnixMilli())
	return err
}
