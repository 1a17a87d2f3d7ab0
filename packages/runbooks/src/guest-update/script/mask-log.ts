import { maskedValue, maskPasswords } from '@steward/pve-format'

/** A value behind a telling name, as in `DB_PASSWORD=…` or `"apiKey": "…"`. */
const named =
  /((?:pass(?:word|wd|phrase)?|pwd|secret|token|key|credentials?|cookie)["']? ?[=:] ?)(?:"[^"]*"?|'[^']*'?|\S+)/gi
const afterWord = /(\b(?:Bearer|Basic) |--[\w-]{0,30}(?:pass|password|secret|token|key) )\S+/g
/** Keys without a name. Paths and the names of units have shorter words. */
const random = /\beyJ[\w.-]{20,}|(?=[A-Za-z+_]{0,64}\d)[\w+]{32,}={0,2}/g

/** Hides what looks like a secret in a line of a guest's log. */
export const maskLogLine = (line: string): string =>
  maskPasswords(line.replaceAll(afterWord, `$1${maskedValue}`))
    .replaceAll(named, `$1${maskedValue}`)
    .replaceAll(random, maskedValue)
