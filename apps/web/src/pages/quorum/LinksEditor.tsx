import type { PveConfigNode } from '@steward/pve-format'
import { useState } from 'react'
import { useClusterId } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { toPlanSearch } from '../../runs/index.ts'
import { Button, ButtonLink, sanitizeInlineName, TextField } from '../../ui/index.ts'
import { corosyncLinksOf } from './links.ts'

type Member = { name: string; votes: string; links: Readonly<Record<string, string>> }
const maxLinks = 8

/** A form for new addresses and votes. Its plan shows the changes and whether they are possible. */
export function LinksEditor({ rows }: { rows: readonly PveConfigNode[] }) {
  const t = useT()
  const cluster = useClusterId()
  const [links, setLinks] = useState(() => corosyncLinksOf(rows).numbers.map(String))
  const [members, setMembers] = useState<readonly Member[]>(() =>
    corosyncLinksOf(rows).nodes.map(({ node, links: own }) => ({
      name: node,
      votes: String(rows.find((row) => row.node === node)?.quorum_votes ?? 1),
      links: Object.fromEntries([...own].map(([link, address]) => [link, address])),
    })),
  )
  const change = (name: string, to: Partial<Member>) =>
    setMembers(members.map((member) => (member.name === name ? { ...member, ...to } : member)))
  const free = Array.from({ length: maxLinks }, (_, link) => String(link)).find((link) => !links.includes(link))
  return (
    <div className="grid content-start gap-5">
      {members.map((member) => (
        <fieldset key={member.name} className="grid gap-x-4 gap-y-3 border-t border-line pt-3 sm:grid-cols-3">
          <legend className="float-left font-medium sm:col-span-3">{sanitizeInlineName(member.name)}</legend>
          <TextField
            label={t('quorum:votesHeld')}
            value={member.votes}
            inputMode="numeric"
            error={isVotes(member.votes) ? null : t('quorum:votesBad')}
            onChange={(event) => change(member.name, { votes: event.target.value })}
          />
          {links.map((link) => (
            <TextField
              key={link}
              ascii
              label={t('quorum:link', { number: link })}
              value={member.links[link] ?? ''}
              error={isAddress(member.links[link]) ? null : t('quorum:linkBad')}
              onChange={(event) => change(member.name, { links: { ...member.links, [link]: event.target.value } })}
            />
          ))}
        </fieldset>
      ))}
      <div className="flex flex-wrap gap-2">
        {members.every(isWhole) ? (
          <ButtonLink
            variant="primary"
            {...paths.planRun(
              cluster,
              toPlanSearch({ runbook: 'corosync-edit', input: { members: members.map(toInput) } }),
            )}
          >
            {t('quorum:linksPlan')}
          </ButtonLink>
        ) : (
          <Button variant="primary" off={t('quorum:linksWrong')}>
            {t('quorum:linksPlan')}
          </Button>
        )}
        {free !== undefined && (
          <Button onClick={() => setLinks([...links, free])}>{t('quorum:linkAdd', { number: free })}</Button>
        )}
      </div>
    </div>
  )
}

const isVotes = (text: string) => /^\d{1,2}$/.test(text.trim())
/** A host name is fine, too; an empty one leaves the node without that link. */
const isAddress = (text = '') => /^([A-Za-z0-9:][A-Za-z0-9.:-]*)?$/.test(text.trim())
const isWhole = ({ votes, links }: Member) => isVotes(votes) && Object.values(links).every(isAddress)

const toInput = ({ name, votes, links }: Member) => ({
  name,
  votes: Number(votes),
  links: Object.fromEntries(
    Object.entries(links).flatMap(([link, address]) => (address.trim() === '' ? [] : [[link, address.trim()]])),
  ),
})
