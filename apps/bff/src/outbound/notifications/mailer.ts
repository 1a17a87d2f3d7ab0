import parseAddresses, { type MailboxAddress } from 'nodemailer/lib/addressparser'

// Nodemailer is loaded with this module at the first mail, so that the bundle has one file for both.
export { createTransport } from 'nodemailer'

const bracketed = /(?<=<)[^\s<>]+@[^\s<>]+(?=>)/g
const bare = /[^\s<>()"，；]+@[^\s<>()"，；]+/g

/** Nodemailer refuses an entry with other text around its address, but saved targets have such entries. */
export function parseMailboxes(text: string): MailboxAddress[] {
  return parseAddresses(text, { flatten: true }).flatMap((entry) => {
    if (entry.address !== '') return entry
    const addresses = entry.name.match(bracketed) ?? entry.name.match(bare) ?? []
    return addresses.map((address) => ({ name: '', address }))
  })
}
