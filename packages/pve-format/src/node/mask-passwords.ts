const mask = '********'

/** Mount options may contain commas in quotes or doubled, and Ceph calls its key `secret`. */
const option = /\b(pass(?:word2?|wd|phrase)?|secret|token)=(?:"[^"\n]*"|'[^'\n]*'|(?:,,|[^\s,])+)/gi
/** mount.cifs also takes `user=NAME%PASSWORD`. */
const afterUser = /\b(user(?:name)?=[^\s,%]{0,256}%)[^\s,]+/g
const inUrl = /(:\/\/[^/\s:@]*:)[^/\s]*@/g
const wholeLine =
  /^([ \t]*(?:cipassword|env|lxc\.environment[\w.]*|wpa-psk|wpa-pass\w+|password|token|key)[:= \t]+)\S.*/gm

/** Hides the passwords that the text of a configuration file may contain. */
export const maskPasswords = (text: string): string =>
  text
    .replaceAll(option, `$1=${mask}`)
    .replaceAll(afterUser, `$1${mask}`)
    .replaceAll(inUrl, `$1${mask}@`)
    .replaceAll(wholeLine, `$1${mask}`)
