/** Makes the browser read how its languages write numbers and lists: it does so once for the page and its workers, and it takes three frames. */
import { list, number } from '#language';

list([number(0)]);
close();
