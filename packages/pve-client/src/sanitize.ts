import { replaceUnprintable } from '@steward/pve-format'

/**
 * Makes text from a server safe to display: removes control characters, trims it, and cuts it to `limit` characters.
 */
export function sanitizeText(text: string, limit = 2000): string {
  const clean = text.replaceAll(/[^\n]+/g, (line) => replaceUnprintable(line, '')).trim()
  return clean.length > limit ? `${clean.slice(0, limit)}…` : clean
}

/** Masks each secret in the text. Short values are kept, because masking "1" would only make the text unreadable. */
export function maskSecrets(text: string, secrets: readonly string[]): string {
  return secrets.reduce((masked, secret) => (secret.length < 4 ? masked : masked.replaceAll(secret, '***')), text)
}
