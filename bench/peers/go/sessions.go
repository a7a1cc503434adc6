package main

import (
	"encoding/base64"
	"encoding/json"
	"net/http"
	"strings"
	"time"

	"./concurrent"
	"github.com/golang-jwt/jwt"
)

const (
	signOutDelayMax   = 5 * time.Second
	cachedSessionsMax = 32768 // Usher caches as many tokens.
)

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
	tokens   concurrent.Cache[*claims]       // by the cookie or token whose signature was checked
	versions concurrent.Cache[cachedVersion] // by user id
}

func newSessions(key string, data store) *sessions {
	s := &sessions{key: []byte(key), store: data}
	s.tokens.SizeMax, s.versions.SizeMax = cachedSessionsMax, cachedSessionsMax
	return s
}

var tokenParser = jwt.NewParser(jwt.WithValidMethods([]string{"HS256"}))

// net/http drops cookies with a colon in their name.
func credentialOf(r *http.Request) (text string, isCookie bool) {
	_, value, found := strings.Cut(r.Header.Get("Cookie"), "express:sess=")
	if !found {
		return strings.TrimPrefix(r.Header.Get("Authorization"), "Bearer "), false
	}
	value, _, _ = strings.Cut(value, ";")
	return value, true
}

func tokenInCookie(value string) string {
	var cookie struct{ JWT string }
	text, err := base64.StdEncoding.DecodeString(value)
	if err != nil || json.Unmarshal(text, &cookie) != nil {
		return ""
	}
	return cookie.JWT
}

// claimsOf checks the signature of a token once, and its expiry on every request.
func (s *sessions) claimsOf(r *http.Request) (c *claims, isValid bool) {
	credential, isCookie := credentialOf(r)
	if c, found := s.tokens.Get(credential); found {
		return c, c.Valid() == nil
	}
	c, token := &claims{}, credential
	if isCookie {
		token = tokenInCookie(credential)
	}
	key := func(*jwt.Token) (any, error) { return s.key, nil }
	if _, err := tokenParser.ParseWithClaims(token, c, key); err != nil || !isID(c.User) {
		return nil, false
	}
	s.tokens.Put(credential, c)
	return c, true
}

func (s *sessions) user(r *http.Request) (string, error) {
	c, isValid := s.claimsOf(r)
	if !isValid {
		return "", refusals["signed_out"]
	}
	cached, _ := s.versions.Get(c.User)
	if now := time.Now(); now.Sub(cached.readAt) > signOutDelayMax {
		version, err := s.store.sessionVersion(c.User)
		if err != nil {
			return "", err
		}
		cached = cachedVersion{version, now}
		s.versions.Put(c.User, cached)
	}
	if c.Version < cached.version {
		return "", refusals["signed_out"]
	}
	return c.User, nil
}
