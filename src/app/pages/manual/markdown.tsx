/** Marked's tokens as React elements. HTML is not drawn. */
import type { MarkedToken, Token, Tokens } from 'marked';
import { Fragment, type ReactNode } from 'react';
import { anchorOf } from '../../base/addresses/manual-address.ts';
import { Example } from './example.tsx';
import { known, LAB_PATH, linkTarget, type ManualPage, pictureUrl, plainText } from './manual-pages.ts';
import styles from './markdown.module.css';

export function Markdown({ page }: { readonly page: ManualPage }) {
  return (
    <article className={styles.markdown} lang="en">
      {page.sections.map(({ id, depth, heading, blocks }) => {
        // The page's own title is the h1.
        const Heading = (['h2', 'h3'] as const)[depth - 1] ?? 'h4';
        return (
          <Fragment key={id}>
            <Heading data-heading={anchorOf(id)} tabIndex={-1}>
              {draw(heading, page.name)}
            </Heading>
            {draw(blocks, page.name)}
          </Fragment>
        );
      })}
    </article>
  );
}

/** `from`: the page that links are relative to. */
function draw(tokens: readonly Token[], from: string): ReactNode {
  // biome-ignore lint/suspicious/noArrayIndexKey: a page's tokens never move
  return known(tokens).map((token, index) => <Fragment key={index}>{drawToken(token, from)}</Fragment>);
}

function drawToken(token: MarkedToken, from: string): ReactNode {
  switch (token.type) {
    case 'paragraph':
      return <p>{draw(token.tokens, from)}</p>;
    case 'blockquote':
      return <blockquote>{draw(token.tokens, from)}</blockquote>;
    case 'list':
      return token.ordered ? (
        <ol start={token.start || 1}>{draw(token.items, from)}</ol>
      ) : (
        <ul>{draw(token.items, from)}</ul>
      );
    case 'list_item':
      return <li>{draw(token.tokens, from)}</li>;
    case 'table':
      return drawTable(token, from);
    case 'code':
      return <Example info={token.lang ?? ''} text={token.text} />;
    case 'codespan':
      return link(LAB_PATH.test(token.text) ? token.text : undefined, <code>{token.text}</code>);
    case 'link':
      return link(linkTarget(token.href, from), draw(token.tokens, from));
    case 'image':
      return <img src={pictureUrl(token.href)} alt={token.text} />;
    case 'strong':
      return <strong>{draw(token.tokens, from)}</strong>;
    case 'em':
      return <em>{draw(token.tokens, from)}</em>;
    case 'text':
      return token.tokens === undefined ? token.text : draw(token.tokens, from);
    case 'escape':
      return token.text;
    default:
      return null;
  }
}

function link(href: string | undefined, label: ReactNode): ReactNode {
  return href === undefined ? label : <a href={href}>{label}</a>;
}

/** On a phone each row is a block, whose cells show `data-column` as their label. */
function drawTable({ header, rows }: Tokens.Table, from: string): ReactNode {
  const columns = header.map((cell) => plainText(cell.tokens));
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a wide table scrolls, also by keyboard
    <div className={styles.table} tabIndex={0}>
      <table>
        <thead>
          <tr>
            {header.map((cell, column) => {
              const Cell = cell.text === '' ? 'td' : 'th';
              return <Cell key={columns[column]}>{draw(cell.tokens, from)}</Cell>;
            })}
          </tr>
        </thead>
        <tbody>
          {rows.map((row) => (
            <tr key={row.map(({ text }) => text).join()}>
              {row.map((cell, column) => (
                <td key={columns[column]} data-column={columns[column]}>
                  {draw(cell.tokens, from)}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}
