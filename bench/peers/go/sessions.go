package main

import (
	"encoding/base64"
	"encoding/json"
	"net/http"
	"strings"
	"sync"
	"time"

	"github.com/golang-jwt/jwt"
)

const signOutDelayMax = 5 * time.Second

type claims struct {
	User    string `json:"id"`
	Version int    `json:"ver"`
	jwt.RegisteredClaims
}

type cachedVersion struct {
	version int
	readAt  time.Time
}

type sessions struct {
	key      []byte
	store    store
	versions sync.Map // user id to cachedVersion
}

var tokenParser = jwt.NewParser(jwt.WithValidMethods([]string{"HS256"}))

// net/http drops cookies with a colon in their name.
func tokenOf(r *http.Request) string {
	_, value, found := strings.Cut(r.Header.Get("Cookie"), "express:sess=")
	if !found {
		return strings.TrimPrefix(r.Header.Get("Authorization"), "Bearer ")
	}
	value, _, _ = strings.Cut(value, ";")
	var cookie struct{ JWT string }
	text, err := base64.StdEncoding.DecodeString(value)
	if err != nil || json.Unmarshal(text, &cookie) != nil {
		return ""
	}
	return cookie.JWT
}

func (s *sessions) user(r *http.Request) (string, error) {
	var c claims
	key := func(*jwt.Token) (any, error) { return s.key, nil }
	if _, err := tokenParser.ParseWithClaims(tokenOf(r), &c, key); err != nil {
		return "", refusals["signed_out"]
	}
	found, _ := s.versions.Load(c.User)
	cached, _ := found.(cachedVersion)
	if time.Since(cached.readAt) > signOutDelayMax {
		version, err := s.store.sessionVersion(c.User)
		if err != nil {
			return "", err
		}
		cached = cachedVersion{version, time.Now()}
		s.versions.Store(c.User, cached)
	}
	if c.Version < cached.version {
		return "", refusals["signed_out"]
	}
	return c.User, nil
}
