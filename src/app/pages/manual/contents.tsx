/** The table of contents: the lists of links on the manual's first page, and the headings of the open page. */
import { manualAddress } from '../../../prose/manual-address.ts';
import { type ManualPage, manualPage, pagesListedIn } from '../../../prose/manual-pages.ts';
import styles from './manual-page.module.css';

export function Contents({ open }: { readonly open: ManualPage | undefined }) {
  const first = manualPage('');
  return (
    <div lang="en">
      <ul>{first && <Entry page={first} open={undefined} isCurrent={open === first} />}</ul>
      {first?.sections.slice(1).map((section) => (
        <div key={section.id}>
          <p className={styles.group}>{section.title}</p>
          <ul aria-label={section.title}>
            {pagesListedIn(section).map((page) => (
              <Entry key={page.name} page={page} open={open} isCurrent={open === page} />
            ))}
          </ul>
        </div>
      ))}
    </div>
  );
}

interface EntryProps {
  readonly page: ManualPage;
  readonly open: ManualPage | undefined;
  readonly isCurrent: boolean;
}

function Entry({ page, open, isCurrent }: EntryProps) {
  const headings = page === open ? page.sections.filter(({ depth }) => depth === 2) : [];
  return (
    <li>
      <a href={manualAddress(page.name)} aria-current={isCurrent ? 'page' : undefined}>
        {page.title}
      </a>
      {headings.length > 0 && (
        <ul>
          {headings.map(({ id, title }) => (
            <li key={id}>
              <a href={manualAddress(page.name, id)}>{title}</a>
            </li>
          ))}
        </ul>
      )}
      {open?.name.startsWith(`${page.name}/`) && (
        <ul>
          <Entry page={open} open={open} isCurrent />
        </ul>
      )}
    </li>
  );
}
