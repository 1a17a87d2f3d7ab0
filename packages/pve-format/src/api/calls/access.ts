import { ignoredReply } from '../reply-schemas.ts'
import { AuthUrl, Domains, NewToken, Permissions, Pools, TicketReply, Users } from '../schemas/access.ts'
import { get, post, put, remove, read } from './define.ts'

export const accessCalls = {
  version: read('/version'),
  accessDomains: get('/access/domains', Domains),
  accessPermissions: get('/access/permissions', Permissions, { params: { userid: 'string?', path: 'string?' } }),
  accessTicket: post('/access/ticket', TicketReply, {
    params: {
      username: 'string',
      password: 'secret',
      realm: 'string?',
      otp: 'secret?',
      'tfa-challenge': 'secret?',
      'new-format': 'boolean?',
    },
  }),
  openIdAuthUrl: post('/access/openid/auth-url', AuthUrl, { params: { realm: 'string', 'redirect-url': 'string' } }),
  openIdLogin: post('/access/openid/login', TicketReply, {
    params: { code: 'secret', state: 'secret', 'redirect-url': 'string' },
  }),
  users: get('/access/users', Users, { params: { enabled: 'boolean?', full: 'boolean?' } }),
  userCreate: post('/access/users', ignoredReply, {
    params: { userid: 'string', comment: 'string?', enable: 'boolean?', expire: 'integer?', password: 'secret?' },
  }),
  userDelete: remove('/access/users/{userid}', ignoredReply),
  roles: read('/access/roles'),
  roleCreate: post('/access/roles', ignoredReply, { params: { roleid: 'string', privs: 'list?' } }),
  roleUpdate: put('/access/roles/{roleid}', ignoredReply, { params: { privs: 'list', append: 'boolean?' } }),
  roleDelete: remove('/access/roles/{roleid}', ignoredReply),
  groups: read('/access/groups'),
  acl: read('/access/acl'),
  aclUpdate: put('/access/acl', ignoredReply, {
    params: {
      path: 'string',
      roles: 'list',
      users: 'list?',
      groups: 'list?',
      tokens: 'list?',
      propagate: 'boolean?',
      delete: 'boolean?',
    },
  }),
  tokens: read('/access/users/{userid}/token'),
  tokenCreate: post('/access/users/{userid}/token/{tokenid}', NewToken, {
    params: { comment: 'string?', expire: 'integer?', privsep: 'boolean?' },
  }),
  tokenDelete: remove('/access/users/{userid}/token/{tokenid}', ignoredReply),
  pools: get('/pools', Pools, { params: { poolid: 'string?' } }),
}
