import { ignoredReply } from '../reply-schemas.ts'
import {
  Acl,
  AuthUrl,
  Domains,
  Groups,
  NewToken,
  Permissions,
  Pools,
  Roles,
  TicketReply,
  Tokens,
  Users,
  Version,
} from '../schemas/access.ts'
import { get, post, put, remove } from './define.ts'

export const accessCalls = {
  version: get('/version', Version),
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
  users: get('/access/users', Users, { params: { enabled: 'boolean?' } }),
  userCreate: post('/access/users', ignoredReply, {
    params: { userid: 'string', comment: 'string?', enable: 'boolean?', expire: 'integer?', password: 'secret?' },
  }),
  userDelete: remove('/access/users/{userid}', ignoredReply),
  roles: get('/access/roles', Roles),
  roleCreate: post('/access/roles', ignoredReply, { params: { roleid: 'string', privs: 'list?' } }),
  roleUpdate: put('/access/roles/{roleid}', ignoredReply, { params: { privs: 'list', append: 'boolean?' } }),
  roleDelete: remove('/access/roles/{roleid}', ignoredReply),
  groups: get('/access/groups', Groups),
  acl: get('/access/acl', Acl),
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
  tokens: get('/access/users/{userid}/token', Tokens),
  tokenCreate: post('/access/users/{userid}/token/{tokenid}', NewToken, {
    params: { comment: 'string?', expire: 'integer?', privsep: 'boolean?' },
  }),
  tokenDelete: remove('/access/users/{userid}/token/{tokenid}', ignoredReply),
  pools: get('/pools', Pools, { params: { poolid: 'string?' } }),
}
