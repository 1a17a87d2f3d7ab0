import { cleanText, cx, Icon } from '../ui/index.ts'
import type { SearchResult } from './result.ts'

type Props = {
  id: string
  result: SearchResult
  terms: readonly string[]
  isChosen: boolean
  onPoint: () => void
  onGo: () => void
}

export function ResultRow({
  id,
  result: { icon, name, about, note, off = null },
  terms,
  isChosen,
  onPoint,
  onGo,
}: Props) {
  return (
    // oxlint-disable-next-line jsx-a11y/click-events-have-key-events, jsx-a11y/prefer-tag-over-role -- the keys are the input's
    <div
      id={id}
      role="option"
      tabIndex={-1}
      className={cx(
        'flex min-h-8 items-center gap-2.5 rounded-md px-2.5 aria-selected:bg-selected touch:min-h-touch forced-colors:aria-selected:bg-[Highlight] forced-colors:aria-selected:text-[HighlightText] forced-colors:aria-selected:forced-color-adjust-none *:[svg]:text-ink-3',
        off === null ? 'cursor-pointer' : 'cursor-not-allowed text-ink-off',
      )}
      aria-selected={isChosen}
      aria-disabled={off !== null || undefined}
      onPointerMove={onPoint}
      onClick={onGo}
    >
      <Icon name={icon} />
      <span className="min-w-0 truncate">
        <Marked text={cleanText(name, 120).plain} terms={terms} />
        {about !== undefined && <small className="ms-1 text-xs text-ink-3"> {cleanText(about, 120).plain}</small>}
      </span>
      <span className="ms-auto max-w-2/5 flex-none truncate text-xs text-ink-3">
        {' '}
        {cleanText(off ?? note ?? '', 80).plain}
      </span>
      {isChosen && off === null && (
        <kbd aria-hidden="true" className="touch:hidden">
          Enter
        </kbd>
      )}
    </div>
  )
}

function Marked({ text, terms }: { text: string; terms: readonly string[] }) {
  if (terms.length === 0) return text
  const pattern = terms.map((word) => word.replaceAll(/[$()*+.?[\\\]^{|}]/g, '\\$&')).join('|')
  return text.split(new RegExp(`(${pattern})`, 'i')).map((segment, index) =>
    index % 2 === 0 ? (
      segment
    ) : (
      // oxlint-disable-next-line react/no-array-index-key -- parts of a text have no identity but their place
      <b key={index} className="font-semibold">
        {segment}
      </b>
    ),
  )
}
