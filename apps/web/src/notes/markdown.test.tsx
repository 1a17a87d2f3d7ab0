import { render } from '@testing-library/react'
import { expect, test } from 'vitest'
import { renderNotes, safeLink } from './markdown.tsx'

const shown = (text: string) => render(<div>{renderNotes(text)}</div>).container

test('notes are Markdown, as in PVE', () => {
  const page = shown('# Web\n\nAsk **Ada**, see [wiki](https://wiki.example.org)\n\n- one\n- two')
  expect(page.querySelector('strong')?.textContent).toBe('Ada')
  expect(page.querySelectorAll('li')).toHaveLength(2)
  expect(page.querySelector('a')).toMatchObject({ href: 'https://wiki.example.org/', target: '_blank' })
})

test('the HTML of community scripts is readable, and nothing of it runs or is fetched', () => {
  const page = shown(
    "<div align='center'><h2 onclick='x()'>Docker LXC</h2><img src='https://x.example/y.png' alt='Logo' onerror='x()'>" +
      "<a href='javascript:x()'>bad</a><script>x()</script><style>p{}</style></div>",
  )
  expect(page.textContent).toBe('Docker LXCLogobad')
  expect(page.querySelectorAll('img, script, style, a, [onclick], [onerror], [align]')).toHaveLength(0)
})

test.each(['javascript:alert(1)', ' JaVaScRiPt:x', 'data:text/html,x', 'vbscript:x', '/guests', '', null])(
  '%s is no link',
  (href) => expect(safeLink(href)).toBeNull(),
)
