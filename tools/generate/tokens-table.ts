import { privilegesOfRole, tokenKinds } from '../../apps/bff/src/tokens/kinds.ts'
import { inlineCode, markdownTable } from './markdown.ts'

const generated = /(?<=<!-- generated from tokens\/kinds\.ts -->\n)[^]*?(?=\n<!-- end -->)/

/** Replaces the table of Steward's own tokens in SECURITY.md. */
export function withTokenTable(page: string): string {
  if (!generated.test(page)) throw new Error('SECURITY.md has no place for the table of tokens')
  const rows = Object.values(tokenKinds).flatMap(({ title, use, account, roles, optionalPrivileges = [] }) =>
    Object.entries(roles).map(([role, where], index) => [
      index === 0 ? `**${title}** (${account ? inlineCode(account.user) : 'its owner’s'}): ${use}` : '',
      [...(privilegesOfRole(role) ?? [role]), ...(index === 0 ? optionalPrivileges : [])].map(inlineCode).join(', '),
      where,
    ]),
  )
  const table = markdownTable(['Token for', 'Privileges, or PVE’s role', 'Where'], rows)
  return page.replace(generated, () => `\n<!-- prettier-ignore -->\n${table.trim()}\n`)
}
