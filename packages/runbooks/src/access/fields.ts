import type { FieldOptions } from '../form/field-types.ts'
import { date, entry, secret, text } from '../form/fields.ts'
import { comment } from '../resource/fields.ts'
import { say, type RunMessageKey } from '../say.ts'
import { rootUser } from './model/config.ts'

// PVE splits lists of users at commas and semicolons.
const userName = String.raw`[^\s:/,;\p{C}]+`
const word = String.raw`[A-Za-z][\w.-]+`
const whole = (pattern: string) => new RegExp(`^(?:${pattern})$`, 'u')

export const userPattern = whole(`${userName}@${word}`)
export const tokenPattern = whole(`${userName}@${word}!${word}`)
export const tokenNamePattern = whole(word)
export const holderPattern = whole(String.raw`${userName}@${word}(?:!${word})?|@[\w.-]+`)
/** Dots alone would change the path of a call. */
export const namePattern = /^(?!\.+$)[\w.-]+$/

export const existingUser = (options: FieldOptions = {}) =>
  entry({ of: ['user'], pattern: userPattern, label: 'access.user', ...options })

export const newUser = (options: FieldOptions = {}) =>
  text({
    label: 'access.user-name',
    help: 'access.user-name-help',
    max: 64,
    // PVE accepts other characters, but lists the name garbled (docs/dev/pve-behaviour.md §3.9).
    pattern: whole(`(?=[!-~]+$)${userName}@${word}`),
    rule: say('access.user-name-rule'),
    expand(typed) {
      const name = typed.normalize('NFKC').replace(/@p(ve|am)$/i, (realm) => realm.toLowerCase())
      return name === '' ? null : { userid: name.includes('@') ? name : `${name}@pve` }
    },
    ...options,
  })

export const holderField = () =>
  entry({
    of: ['user', 'group', 'api-token'],
    pattern: holderPattern,
    label: 'access.holder',
    toValue: ({ id }, kind) => (kind === 'group' ? `@${id}` : id === rootUser ? null : id),
  })

export const roleField = (options: FieldOptions = {}) =>
  entry({ of: ['role'], pattern: namePattern, label: 'access.role', ...options })

/** PVE drops the text "0", which is false in Perl. */
export const note = (label: RunMessageKey = 'resource.comment', options: FieldOptions = {}) =>
  comment({ label, pattern: /^(?!0$)\P{Cc}+$/u, rule: say('pool.comment-rule'), ...options }).optional()

export const expiry = () => date({ label: 'access.expire', help: 'access.expire-help' }).optional()

/** Browsers and Node both have it, but this package is compiled without the types of either. */
declare const crypto: { getRandomValues(bytes: Uint8Array): Uint8Array }

/** 32 characters that are hard to confuse, so each of the twenty adds five bits. */
const alphabet = 'abcdefghijkmnpqrstuvwxyz23456789'
const generatePassword = (): string =>
  Array.from(crypto.getRandomValues(new Uint8Array(20)), (byte) => alphabet[byte % alphabet.length])
    .join('')
    .replaceAll(/.{5}(?!$)/g, '$&-')

export const newPassword = (options: FieldOptions = {}) =>
  secret({
    label: 'access.password',
    help: 'access.password-help',
    min: 8,
    max: 64,
    rule: say('access.password-rule'),
    initial: generatePassword,
    ...options,
  })
