import {
  decodeTextFile,
  type GuestRow,
  type RunPlan,
  type TranslatableMessage,
  uncheckedRequest,
} from '@steward/contracts'
import { maxDocumentGuests, guestDocumentOf } from '@steward/runbooks/forms'
import { useQueries } from '@tanstack/react-query'
import { useRouter, useSearch } from '@tanstack/react-router'
import { useDeferredValue, useMemo, useRef, useState } from 'react'
import { api, pveQuery, apiQuery, queryClient, useSubmit } from '../../api/index.ts'
import { FormError, useClusterId, useGuests, allOf, QueryBoundary } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { useNavigateInPage } from '../../routes/index.ts'
import { translateRunMessage, type RunRequest } from '../../runs/index.ts'
import {
  Button,
  CopyButton,
  sanitizeInlineName,
  Notice,
  PageHead,
  saveAs,
  Section,
  StatusLabel,
} from '../../ui/index.ts'
import { PlanLoader } from './PlanPage.tsx'
import {
  documentRequest,
  parseGuestDocument,
  writeGuestDocument,
  type YamlError,
} from '@steward/runbooks/guest-document'
import { YamlEditor } from './YamlEditor.tsx'

/** Guests as a document to read, keep and edit. Pasting it back makes a plan of each difference. */
export function YamlForm({ vmids }: { vmids: readonly string[] }) {
  const t = useT()
  if (vmids.length <= maxDocumentGuests) return <Exported vmids={vmids} />
  return (
    <Notice tone="warn">{translateRunMessage(t, { key: 'rule.guests', params: { max: maxDocumentGuests } })}</Notice>
  )
}

function Exported({ vmids }: { vmids: readonly string[] }) {
  const t = useT()
  const cluster = useClusterId()
  const { rows } = useGuests()
  const [guests] = useState(() => rows.filter(({ id }) => vmids.includes(id)))
  const queries = useQueries({
    queries: guests.map(({ node, kind, vmid }) => ({
      ...pveQuery(cluster, 'guestConfig', { node, kind, vmid }),
      staleTime: 0,
      gcTime: 0,
    })),
  })
  const query = allOf(queries)
  if (!query.data) return <QueryBoundary query={query} rows={8} />
  const configs = query.data.map(({ data }) => data)
  const states = guests.map(({ vmid, kind, node }, at) => ({
    vmid,
    state: guestDocumentOf(kind, configs[at] ?? {}, node),
  }))
  const remarks = [t('yaml:remark-left-out'), t('yaml:remark-lists'), t('yaml:remark-digest')]
  return <Filled key={vmids.join()} guests={guests} first={() => writeGuestDocument(states, remarks)} />
}

function Filled({ guests, first }: { guests: readonly GuestRow[]; first: () => string }) {
  const t = useT()
  const cluster = useClusterId()
  const [text, setText] = useState(first)
  const { step } = useSearch({ strict: false })
  const router = useRouter()
  const navigate = useNavigateInPage()
  const typed = useDeferredValue(text)
  const read = useMemo(() => parseGuestDocument(typed), [typed])
  const [outcome, setOutcome] = useState<{ same: TranslatableMessage | null; wrong: readonly YamlError[] }>({
    same: null,
    wrong: [],
  })
  const [runRequest, setRunRequest] = useState<RunRequest | null>(null)
  const change = (next: string) => {
    setText(next)
    setOutcome({ same: null, wrong: [] })
  }
  const submit = useSubmit(async (anyDigest: boolean) => {
    const now = parseGuestDocument(text)
    if (!now.guests) return
    const request = documentRequest(now.guests, anyDigest)
    const plan = await api.planRun({ params: { cluster }, body: request })
    const same = plan.checks.find(({ id, level }) => id === 'same' && level === 'block')
    const wrong = same ? [] : wrongIn(plan, now)
    setOutcome({ same: same?.says ?? null, wrong })
    if (same || wrong.length > 0) return
    const next = uncheckedRequest(plan)
    queryClient.setQueryData(apiQuery('planRun', { params: { cluster }, body: next }).queryKey, plan)
    setRunRequest(next)
    // Add a history entry, so that Back returns to the document as it was left.
    navigate({ search: (before) => ({ ...before, step: 'plan' }) })
  })
  if (runRequest && step === 'plan') return <PlanLoader runRequest={runRequest} onBack={() => router.history.back()} />
  const [only] = guests
  const name = guests.length === 1 && only ? sanitizeInlineName(only.name ?? only.id, 63) : null
  const isOld = outcome.wrong.some(({ says }) => says.key === 'wanted.old')
  return (
    <>
      <PageHead
        title={name === null ? t('yaml:title') : t('yaml:titleOf', { name })}
        size="headline"
        lead={t('yaml:lead')}
      />
      <Section label={t('yaml:document')} heavy>
        <div className="grid content-start gap-4">
          <DocumentFile text={text} name={name ?? 'guests'} onOpen={change} />
          <YamlEditor text={text} wrong={read.wrong.length > 0 ? read.wrong : outcome.wrong} onChange={change} />
          {outcome.same && (
            <div role="status">
              <Notice>{translateRunMessage(t, outcome.same)}</Notice>
            </div>
          )}
          <FormError error={submit.error} />
          <div className="flex flex-wrap items-center gap-2">
            <Button
              variant="primary"
              busy={submit.busy}
              off={read.wrong.length > 0 ? t('yaml:wrong') : null}
              onClick={() => submit.run(false)}
            >
              {t('yaml:differences')}
            </Button>
            {isOld && (
              <Button busy={submit.busy} onClick={() => submit.run(true)}>
                {t('yaml:anyway')}
              </Button>
            )}
          </div>
        </div>
      </Section>
    </>
  )
}

/** Copies and saves the document, or replaces it with a file. */
function DocumentFile({ text, name, onOpen }: { text: string; name: string; onOpen: (text: string) => void }) {
  const t = useT()
  const file = useRef<HTMLInputElement>(null)
  const [isUndecodable, setUndecodable] = useState(false)
  const open = (content: ArrayBuffer) => {
    const opened = decodeTextFile(new Uint8Array(content))
    setUndecodable(opened === null)
    if (opened !== null) onOpen(opened)
  }
  return (
    <div className="flex flex-wrap items-center gap-2">
      <CopyButton text={text} />
      <Button size="small" icon="down" onClick={() => saveAs(`${name}.yaml`, text)}>
        {t('yaml:save')}
      </Button>
      <Button size="small" icon="paper" onClick={() => file.current?.click()}>
        {t('yaml:open')}
      </Button>
      <input
        ref={file}
        type="file"
        accept=".yaml,.yml,.txt"
        className="sr-only"
        tabIndex={-1}
        aria-label={t('yaml:open')}
        onChange={({ target }) => {
          void target.files?.[0]?.arrayBuffer().then(open)
          // Reset the input, so that the same file can be chosen again.
          target.value = ''
        }}
      />
      {isUndecodable && (
        <span role="alert">
          <StatusLabel mark="critical" tone="critical" wrap>
            {t('yaml:encoding')}
          </StatusLabel>
        </span>
      )}
    </div>
  )
}

/** Blocking checks that concern a line of the document, shown at that line. The plan itself shows all others. */
function wrongIn(
  { blocked, checks, subject }: RunPlan,
  { placeOf }: ReturnType<typeof parseGuestDocument>,
): YamlError[] {
  if (!blocked) return []
  return checks.flatMap(({ id, says, level }) => {
    const [vmid = '', name = ''] = id.includes('/') ? id.split('/') : [subject.id, id]
    const [first = ''] = name.split('.')
    const isOfDocument = level !== 'ok' && (first === 'digest' || name.includes('.') || first === 'node')
    const place = isOfDocument ? placeOf(['guests', vmid, ...name.split('.')]) : null
    return place ? [{ ...place, says }] : []
  })
}
