import * as z from 'zod'
import { flag, optionalKey, numeric, text, tolerantList } from '../reply-schemas.ts'

export const Domains = tolerantList(
  z.object({ realm: text, type: text, comment: optionalKey(text), default: optionalKey(flag), tfa: optionalKey(text) }),
)

/** ACL path → privilege → propagate. The key means "granted"; 0 only means "not inherited". */
export const Permissions = z.record(z.string(), z.record(z.string(), flag))

export const AuthUrl = z.string()

/** A complete ticket, or with `NeedTFA` a partial one that contains the challenge. */
export const TicketReply = z.object({
  username: text,
  ticket: optionalKey(z.string()),
  CSRFPreventionToken: optionalKey(z.string()),
  NeedTFA: optionalKey(flag),
  clustername: optionalKey(text),
  /** A rough summary of permissions by area, not exact for each path. */
  cap: optionalKey(z.record(z.string(), z.record(z.string(), flag))),
})

export const Users = tolerantList(
  z.object({
    userid: text,
    enable: optionalKey(flag),
    /** Unix seconds, 0: never. */
    expire: optionalKey(numeric),
    comment: optionalKey(text),
    email: optionalKey(text),
    firstname: optionalKey(text),
    lastname: optionalKey(text),
    /** These two only come with the parameter `full`. */
    groups: optionalKey(text),
    tokens: optionalKey(
      z.array(
        z.object({
          tokenid: text,
          comment: optionalKey(text),
          expire: optionalKey(numeric),
          privsep: optionalKey(flag),
        }),
      ),
    ),
    'realm-type': optionalKey(text),
    'tfa-locked-until': optionalKey(numeric),
    'totp-locked': optionalKey(flag),
  }),
)

/** `value` is the secret, which PVE only returns here. */
export const NewToken = z.object({
  'full-tokenid': text,
  value: z.string(),
  info: z.object({ privsep: optionalKey(flag), expire: optionalKey(numeric) }),
})

const PoolMember = z.object({
  id: text,
  type: text,
  vmid: optionalKey(numeric),
  name: optionalKey(text),
  storage: optionalKey(text),
})

/** `members` only comes with the parameter `poolid`. */
export const Pools = tolerantList(
  z.object({ poolid: text, comment: optionalKey(text), members: optionalKey(z.array(PoolMember)) }),
)
