import { cleanText } from './clean-text.ts'

/**
 * Displays untrusted text such as names, notes, tags and PVE errors. Control and bidi characters are made visible, the
 * text direction is isolated, and the length is limited.
 */
export function UntrustedText({ text, max = 200, mono = false }: { text: string; max?: number; mono?: boolean }) {
  const { segments, cut } = cleanText(text, max)
  return (
    <bdi
      className={mono ? 'font-mono text-[0.93em] wrap-anywhere' : 'wrap-anywhere'}
      title={cut ? cleanText(text, 2000).plain : undefined}
    >
      {segments.map((segment, index) =>
        segment.hidden ? (
          // oxlint-disable-next-line react/no-array-index-key -- pieces of one text have no identity but their place
          <span key={index} className="rounded-sm border border-line-2 px-0.5 font-mono text-[0.85em] text-warn">
            {segment.text}
          </span>
        ) : (
          segment.text
        ),
      )}
      {cut && '…'}
    </bdi>
  )
}
